// SPDX-License-Identifier: LGPL-2.1-or-later
package safeguard;

import com.sun.jna.Callback;
import com.sun.jna.Library;
import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.Pointer;
import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Properties;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * libsafeguard for Java, through JNA: JSON in, JSON out. Open one when the program starts; any number of
 * threads may ask it.
 */
public final class Door implements AutoCloseable {
    /** What could not be answered. The message repeats nothing that is said of a person. */
    public static final class SafeguardException extends RuntimeException {
        private static final long serialVersionUID = 1;
        private final String code;
        private final String json;

        private SafeguardException(String code, String message, String json) {
            super(message);
            this.code = code;
            this.json = json;
        }

        /** What is wrong, such as "unknown-fact"; the manual's error index lists them. */
        public String code() {
            return code;
        }

        /** The whole error as the JSON interface gives it. */
        public String json() {
            return json;
        }
    }

    private interface Watch extends Callback {
        int invoke(long read, long all, Pointer user);
    }

    /** The bytes of files, outside of Java's memory, which are let go of at once. */
    private static final class Files extends Memory {
        Files(long size) {
            super(Math.max(size, 1));
        }

        // Older versions of JNA have nothing else.
        @SuppressWarnings("deprecation")
        void letGo() {
            dispose();
        }
    }

    private interface Plain extends Library {
        long safeguard_plain_open(byte[] packs);

        Pointer safeguard_plain_answer(long door, byte[] request);

        Pointer safeguard_plain_caseload(long door, byte[] request, Pointer data, long[] sizes, int files, Watch watch,
            Pointer user);

        void safeguard_plain_free(Pointer answer);

        Pointer safeguard_plain_last_error();

        void safeguard_plain_close(long door);

        Pointer safeguard_plain_version();
    }

    private static final Plain PLAIN = load();
    // An error begins with these members, and no other answer does.
    private static final Pattern ERROR = Pattern.compile("\\{\\s*\"error\"\\s*:\\s*\\{\\s*\"code\"\\s*:\\s*\"([a-z0-9-]+)\""
        + ".*?\"message\"\\s*:\\s*\"((?:[^\"\\\\]++|\\\\.)*+)\"", Pattern.DOTALL);

    private final long number;

    /** Opens the packs that come with the library, the installed ones, and your own files or folders. */
    public Door(String... packs) {
        if (packs != null && Arrays.asList(packs).contains(null))
            throw refusal("wrong-type", "a pack is null, expected the name of a file or a folder");
        number = PLAIN.safeguard_plain_open(packs == null ? null : bytes(String.join("\n", packs)));
        if (number == 0)
            check(text(PLAIN.safeguard_plain_last_error()));
    }

    /** The version of the library, such as "1.2.0". */
    public static String version() {
        return text(PLAIN.safeguard_plain_version());
    }

    /** Answers any request of the JSON interface. */
    public String answer(String request) {
        return take(PLAIN.safeguard_plain_answer(number, request == null ? null : bytes(request)));
    }

    /**
     * Who is overdue for what, from a council's own files of the same children. The request is that of a
     * caseload, with the names of the files if they are to be told apart.
     */
    public String caseload(String request, byte[]... files) {
        return caseload(request, () -> false, files);
    }

    /** The same; once it is to stop, it is refused as "stopped". */
    public String caseload(String request, BooleanSupplier isStopped, byte[]... files) {
        if (isStopped == null || files == null || Arrays.asList(files).contains(null))
            throw refusal("wrong-type", "a file is null, expected its bytes");
        long[] sizes = Arrays.stream(files).mapToLong(file -> file.length).toArray();
        Watch watch = (read, all, user) -> isStopped.getAsBoolean() ? 1 : 0;

        Files data = new Files(Arrays.stream(sizes).sum());

        try {
            long at = 0;

            for (byte[] file : files) {
                data.write(at, file, 0, file.length);
                at += file.length;
            }
            return take(PLAIN.safeguard_plain_caseload(number, request == null ? null : bytes(request), data, sizes,
                sizes.length, watch, null));
        } finally {
            data.letGo();
        }
    }

    private static String take(Pointer answer) {
        if (answer == null)
            return check(text(PLAIN.safeguard_plain_last_error()));
        try {
            return check(text(answer));
        } finally {
            PLAIN.safeguard_plain_free(answer);
        }
    }

    @Override
    public void close() {
        PLAIN.safeguard_plain_close(number);
    }

    // A server of Linux has the library by the second name alone.
    private static Plain load() {
        try {
            return Native.load("safeguard-1", Plain.class);
        } catch (UnsatisfiedLinkError error) {
            return Native.load("libsafeguard-1.so.0", Plain.class);
        }
    }

    private static String check(String answer) {
        Matcher error = ERROR.matcher(answer);

        if (error.lookingAt())
            throw new SafeguardException(error.group(1), unescape(error.group(2)), answer);
        return answer;
    }

    // Java's properties escape as JSON does.
    private static String unescape(String text) {
        Properties properties = new Properties();

        try {
            properties.load(new StringReader("text=" + text));
        } catch (IOException impossible) {
            throw new AssertionError(impossible);
        }
        return properties.getProperty("text");
    }

    private static String text(Pointer text) {
        return text.getString(0, "UTF-8");
    }

    // The library would read no further than a NUL, and half a letter has no UTF-8.
    private static byte[] bytes(String text) {
        if (text.indexOf('\0') >= 0)
            throw refusal("contains-nul", "there is a NUL character in the text");
        try {
            ByteBuffer encoded = StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(text));
            byte[] bytes = new byte[encoded.remaining() + 1];

            encoded.get(bytes, 0, bytes.length - 1);
            return bytes;
        } catch (CharacterCodingException error) {
            throw refusal("not-utf8", "there is half a letter in the text, which UTF-8 cannot have");
        }
    }

    private static SafeguardException refusal(String code, String message) {
        return new SafeguardException(code, message, "{\"error\": {\"code\": \"" + code + "\", \"severity\": \"error\", "
            + "\"message\": \"" + message + "\"}}");
    }
}

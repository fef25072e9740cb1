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
 * The libsafeguard JSON interface for Java, using JNA. Open it once when the program starts. It is safe to share
 * between threads.
 */
public final class Door implements AutoCloseable {
    /** Thrown when a request is rejected. The message never repeats information about a person. */
    public static final class SafeguardException extends RuntimeException {
        private static final long serialVersionUID = 1;
        private final String code;
        private final String json;
        String path;
        String danger;

        private SafeguardException(String code, String message, String json) {
            super(message);
            this.code = code;
            this.json = json;
            String[] parts = json.split("\"danger\"\\s*:\\s*\\{", 2);

            path = findText(parts[0], "path");
            danger = parts.length > 1 ? findText(parts[1], "says") : null;
        }

        /** Returns urgent advice if the request reported immediate danger, and otherwise null. Show it first. */
        public String danger() {
            return danger;
        }

        /** Returns the field or other place in the request that has the error, or null. */
        public String path() {
            return path;
        }

        /** Returns the error code, such as "unknown-fact". The manual's error index lists the codes. */
        public String code() {
            return code;
        }

        /** Returns the full error as JSON, including any suggested fix as "remedy". */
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

        Pointer safeguard_plain_answer_files(long door, byte[] request, Pointer data, long[] sizes, int files, Watch watch,
            Pointer user);

        Pointer safeguard_plain_answer_files(long door, byte[] request, byte[] data, long[] sizes, int files, Watch watch,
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

    /** Opens the bundled and installed packs, and any files or folders in {@code packs}. */
    public Door(String... packs) {
        if (packs != null && Arrays.asList(packs).contains(null))
            throw refusal("wrong-type", "each pack must be the path of a file or folder, not null");
        number = PLAIN.safeguard_plain_open(packs == null ? null : bytes(String.join("\n", packs)));
        if (number == 0)
            check(text(PLAIN.safeguard_plain_last_error()));
    }

    /** Returns the version of the library, such as "1.2.0". */
    public static String version() {
        return text(PLAIN.safeguard_plain_version());
    }

    /** Answers a JSON request and returns JSON. Throws {@link SafeguardException} if the request is rejected. */
    public String answer(String request) {
        return take(PLAIN.safeguard_plain_answer(number, request == null ? null : bytes(request)));
    }

    /**
     * Finds overdue work in a council's files, which must cover the same children. {@code request} is a caseload
     * request. List the file names in it if the answer should identify each file.
     */
    public String caseload(String request, byte[]... files) {
        return caseload(request, () -> false, files);
    }

    /** Reads a caseload, and fails with the code "stopped" as soon as {@code isStopped} returns true. */
    public String caseload(String request, BooleanSupplier isStopped, byte[]... files) {
        if (isStopped == null || files == null || Arrays.asList(files).contains(null))
            throw refusal("wrong-type", "the files and isStopped must not be null");
        long[] sizes = Arrays.stream(files).mapToLong(file -> file.length).toArray();
        Watch watch = (read, all, user) -> isStopped.getAsBoolean() ? 1 : 0;

        Files data = new Files(Arrays.stream(sizes).sum());

        try {
            long at = 0;

            for (byte[] file : files) {
                data.write(at, file, 0, file.length);
                at += file.length;
            }
            return take(PLAIN.safeguard_plain_answer_files(number, request == null ? null : bytes(request), data, sizes,
                sizes.length, watch, null));
        } finally {
            data.letGo();
        }
    }

    // The record is sent as a file, so it can be of any length.
    String answerWithRecord(String request, String record) {
        byte[] data = bytes(record);

        return take(PLAIN.safeguard_plain_answer_files(number, bytes(request), data, new long[] {data.length - 1}, 1, null, null));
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

        if (!error.lookingAt())
            return answer;
        String remedy = findText(answer, "remedy");
        String fix = remedy != null ? ". " + remedy : "";

        throw new SafeguardException(error.group(1), unescape(error.group(2)) + fix, answer);
    }

    private static String findText(String json, String name) {
        Matcher member = Pattern.compile("\"" + name + "\"\\s*:\\s*\"((?:[^\"\\\\]++|\\\\.)*+)\"").matcher(json);

        return member.find() ? unescape(member.group(1)) : null;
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
            throw refusal("contains-nul", "the text contains a NUL character");
        try {
            ByteBuffer encoded = StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(text));
            byte[] bytes = new byte[encoded.remaining() + 1];

            encoded.get(bytes, 0, bytes.length - 1);
            return bytes;
        } catch (CharacterCodingException error) {
            throw refusal("not-utf8", "the text contains an unpaired surrogate, which is not valid in UTF-8");
        }
    }

    static SafeguardException refusal(String code, String message) {
        return new SafeguardException(code, message, "{\"error\": {\"code\": \"" + code + "\", \"severity\": \"error\", "
            + "\"message\": \"" + message + "\"}}");
    }
}

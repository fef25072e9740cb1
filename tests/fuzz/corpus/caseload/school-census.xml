<Message><Header><ReferenceDate>2025-01-16</ReferenceDate><LEA>383</LEA></Header><Pupils><PupilOnRoll><UPN>1</UPN></PupilOnRoll></Pupils></Message>

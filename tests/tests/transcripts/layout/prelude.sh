# These cases are about the default form of an answer.
unset CALLBOARD_SENTENCES

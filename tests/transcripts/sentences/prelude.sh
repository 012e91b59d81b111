# Only the cases of this folder ask for whole sentences.
export CALLBOARD_SENTENCES=1

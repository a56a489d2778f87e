// The colour (tone) of a headline or chapter: red for failed, amber for suspected or redirected, violet for
// asking for votes, green for agreed and served.

/** A named colour. `ink` is the normal text colour, and `quiet` a muted one. */
export type Tone = 'ink' | 'quiet' | 'failed' | 'suspected' | 'asking' | 'agreed' | 'redirected';

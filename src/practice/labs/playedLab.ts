// Identifies the labs and scenarios that were opened from a path.

/** No bundled lab has an ID with this prefix. */
export const playedLabPrefix = 'play-';

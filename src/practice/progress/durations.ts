// Tells work from time away from the computer.

/** Earlier releases, and labs without a record, also count the time away. A much longer time is therefore unknown. */
export const isPlausibleTime = (time: number, targetMinutes: number): boolean => time <= 5 * targetMinutes * 60_000;

/** A user who does nothing for longer is away. The cluster also sleeps after this time without a command. */
export const maxIdleTime = 10 * 60_000;

/** Replaces `maxIdleTime` while an editor is open, whose keys the lab cannot see. */
export const maxEditorTime = 30 * 60_000;

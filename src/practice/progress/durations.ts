// Recognizes a saved duration that includes time away from the computer.

/** Earlier releases, and labs without a record, also count the time away. A much longer time is therefore unknown. */
export const isPlausibleTime = (time: number, targetMinutes: number): boolean => time <= 5 * targetMinutes * 60_000;

// The text of a notice. A module that formats one while it loads imports this file, because index.ts is loaded lazily.

/** Formats a notice as one line, including the newline. `subject` is the thing that is not simulated. */
export const formatLimitNotice = (subject: string, alternative = ''): string =>
  `cka-lab: ${subject} is not simulated. This is a limit of the lab.${alternative && ` ${alternative}`}\n`;

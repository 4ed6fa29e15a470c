// The text of a notice. A module that formats one while it loads imports this file, because index.ts is loaded lazily.

/** Formats a notice as one line, including the newline. `subject` is the thing that is not simulated. */
export const formatLimitNotice = (subject: string, alternative = ''): string =>
  `cka-lab: ${subject} is not simulated. This is a limit of the lab.${alternative && ` ${alternative}`}\n`;

export interface LimitNotice {
  subject: string;
  /** What to use instead, or what happens instead. It may be empty. */
  alternative: string;
}

/** The inverse of `formatLimitNotice`. Returns undefined for any other line. */
export function parseLimitNotice(line: string): LimitNotice | undefined {
  const [, subject, alternative = ''] =
    /^cka-lab: (.+?) is not simulated\. This is a limit of the lab\.(?: (.*))?$/.exec(line.trimEnd()) ?? [];
  return subject === undefined ? undefined : { subject, alternative };
}

export const helmAdvice = 'Helm is already installed. Run "helm version" to check.';
export const downloadAdvice = 'Download the file on your computer, and copy it with "cka-lab scp".';

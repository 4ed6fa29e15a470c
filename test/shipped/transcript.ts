// Compares output with a transcript, apart from its times and line breaks.

export const normalize = (text: string): string =>
  text
    .replace(/\d+:\d\d/g, '0:00')
    .replace(/\s+/g, ' ')
    .trim();

/** In the transcript, `...` stands for output that is left out. */
export function toPattern(shown: string): RegExp {
  const parts = shown.split('...').map((part) => normalize(part).replace(/[^\w ]/g, '\\$&'));
  return new RegExp(`^${parts.join('.+')}$`);
}

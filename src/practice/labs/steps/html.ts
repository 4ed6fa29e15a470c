// Converts the HTML that authors mix into Markdown, which a terminal cannot show, to Markdown.

const tag = /<(\/?)([a-zA-Z][a-zA-Z0-9]*)((?:\s[^<>]*)?\/?)>|</g;

const paragraphBreak = '\n\n';
const ignoredTags = /^(?:span|font|u|small|big|sub|sup|mark|s|del|ins|thead|tbody|tr|video|source|iframe)$/;
const blockTags = /^(?:p|div|center|section|ul|ol|table|blockquote|pre|figure|figcaption)$/;

const attributeOf = (attributes: string, name: string): string | undefined =>
  new RegExp(`\\b${name}=["']([^"']*)`).exec(attributes)?.[1];

/** Returns undefined for a word in angle brackets that is not a known tag, such as `<namespace>`. */
function convertTag(name: string, isClosing: boolean, attributes: string): string | undefined {
  if (name === 'strong' || name === 'b') return '**';
  if (name === 'em' || name === 'i') return '*';
  if (name === 'code' || name === 'kbd' || name === 'tt') return '`';
  if (name === 'hr') return `${paragraphBreak}---${paragraphBreak}`;
  if (name === 'img') return `(Image: ${attributeOf(attributes, 'alt') || attributeOf(attributes, 'src') || ''})`;
  if (name === 'li') return isClosing ? '' : '\n- ';
  if (name === 'td' || name === 'th') return ' ';
  if (/^h[1-6]$/.test(name)) return isClosing ? paragraphBreak : `${paragraphBreak}## `;
  if (blockTags.test(name)) return paragraphBreak;

  return ignoredTags.test(name) ? '' : undefined;
}

const entities: Readonly<Record<string, string>> = {
  nbsp: ' ',
  mdash: '—',
  ndash: '–',
  rarr: '→',
  larr: '←',
  hellip: '…',
};

/** `text` must not contain code, in which angle brackets are literal. */
export function convertHtml(text: string): string {
  let href: string | undefined;
  return text
    .replace(/!\[([^[\]\n]*)\]\(([^()\n]*)\)/g, (_, alt: string, source: string) => `(Image: ${alt || source})`)
    .replace(/&(nbsp|mdash|ndash|rarr|larr|hellip);/g, (_, name: string) => entities[name] as string)
    .replace(/<(https?:\/\/[^\s<>]+)>/g, '$1')
    .replace(/^(.*?)((?:<\/?br *\/?> *)+)(.*)$/gim, (_, before: string, __, after: string) => {
      // A table row must stay on one line.
      const lineBreak = before.trimStart().startsWith('|') ? ' ' : '  \n';
      const rest = after.replace(/<\/?br *\/?> */gi, lineBreak);
      if (before.trim() === '') return `\n${before}${rest}`;
      return after === '' ? `${before}  ` : before + lineBreak + rest;
    })
    .replace(tag, (whole, slash?: string, name?: string, attributes = '') => {
      if (name?.toLowerCase() !== 'a')
        return convertTag(name?.toLowerCase() ?? '', slash === '/', attributes) ?? `&lt;${whole.slice(1)}`;
      if (slash === '/') return href === undefined ? '' : ` (${href})`;
      href = attributeOf(attributes, 'href');
      return '';
    });
}

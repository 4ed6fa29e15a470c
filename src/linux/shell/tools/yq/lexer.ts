// Splits a yq expression into tokens.
import { YqError } from './errors.ts';

const tokenKinds = ['space', 'key', 'variable', 'number', 'string', 'word', 'environment', 'name', 'symbol'] as const;

export interface YqToken {
  kind: (typeof tokenKinds)[number];
  text: string;
}

/** Every name that the real yq knows, simulated or not. Most are accepted with and without their underscore. */
const names = `@base64 @base64d @csv @csvd @json @jsond @props @propsd @sh @tsv @tsvd @uri @urid @xml @xmld @yaml @yamld
  alias all all_c anchor and any any_c array_?to_?map as ascii_?downcase ascii_?upcase capture collect column comments
  contains del del_?paths di document_?index documentIndex downcase envsubst error eval explode fi file_?index file_?name
  fileIndex fileName filter first flatten foot_?comment footComment format_datetime from_?(csv|entries|json|props|tsv|unix|xml|yaml)
  fromEntries group_?by has head_?comment headComment ireduce is_?key join key keys kind length line line_?comment
  lineComment load load_?(base64|props|str|xml) map map_?values match max min not now omit or parent parents path pick pivot
  ref reverse root select set_?path shuffle sort sort_?by sort_?keys sortKeys split split_?doc splitDoc str_?load style sub
  system tag test to_?(csv|entries|json|number|props|string|tsv|unix|xml|yaml) toEntries trim type tz unique unique_?by
  upcase with with_?entries with_dtf withEntries xml_?load`.split(/\s+/);

const patterns: Readonly<Record<YqToken['kind'], RegExp>> = {
  space: /[ \t\n]+|#.*/y,
  // A key ends only at a delimiter, so `.max-1` and `.a/b` are keys.
  key: /\."[^ "]+"\??|\.[^ ;{}:[\],|.()=\n!]+/y,
  variable: /\$[\w-]+/y,
  number: /0[xX][\da-fA-F]+|-?[1-9](\.\d+)?[eE][-+]?\d+|-?\d+(\.\d+)?/y,
  string: /"([^"\\]|\\.)*"/y,
  word: /true|false|null|~/iy,
  environment: /(strenv|env|envsubst)\([^)]+\)/y,
  // A name needs no boundary after it. In reverse order, it precedes its own prefixes.
  name: new RegExp(names.toSorted().reverse().join('|'), 'y'),
  symbol: /\.\.\.?|\.\[?|\]\??|\/\/|[=!<>+-]=|\|?=c*|\*=?[+?cdn]*|[-+/%<>|,;:(){}[]/y,
};

function readToken(expression: string, at: number): YqToken {
  for (const kind of tokenKinds) {
    patterns[kind].lastIndex = at;
    const text = patterns[kind].exec(expression)?.[0];
    if (text) return { kind, text };
  }

  const lines = expression.slice(0, at).split('\n');
  const rest = expression.slice(at);
  const sample = JSON.stringify(rest.length > 16 ? `${rest.slice(0, 16)}...` : rest);
  throw new YqError(`${lines.length}:${(lines.at(-1) ?? '').length + 1}: lexer: invalid input text ${sample}`);
}

export function tokenize(expression: string): YqToken[] {
  const tokens: YqToken[] = [];
  for (let at = 0; at < expression.length;) {
    const token = readToken(expression, at);
    if (token.kind !== 'space') tokens.push(token);
    at += token.text.length;
  }
  return tokens;
}

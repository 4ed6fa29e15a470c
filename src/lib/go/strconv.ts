// Parses booleans and integers like Go's strconv, with its error messages.
import { goQuote } from './goFormat.ts';

/** Parses a boolean like Go's strconv.ParseBool; undefined for other strings. */
export function parseGoBoolean(text: string): boolean | undefined {
  if (/^(1|t|T|true|TRUE|True)$/.test(text)) return true;
  return /^(0|f|F|false|FALSE|False)$/.test(text) ? false : undefined;
}

export function parseBool(text: string): boolean {
  const value = parseGoBoolean(text);
  if (value === undefined) throw new Error(`strconv.ParseBool: parsing ${goQuote(text)}: invalid syntax`);
  return value;
}

export function atoi(text: string, ErrorClass: new (message: string) => Error = Error): number {
  if (!/^[+-]?\d+$/.test(text)) throw new ErrorClass(`strconv.Atoi: parsing ${goQuote(text)}: invalid syntax`);
  return Number(text);
}

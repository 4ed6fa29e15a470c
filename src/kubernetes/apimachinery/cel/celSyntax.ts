// Translates cel-js syntax errors into the messages of cel-go's parser, based on the error position and the token
// there.

const operands =
  "{'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}";

/** Formats an error as cel-go does, with dots and a caret under the source line. */
export function formatCelError(expression: string, at: number, detail: string): string {
  const before = expression.slice(0, at).split('\n');
  const column = (before.at(-1) as string).length;
  const line = expression.split('\n')[before.length - 1] ?? '';
  return `ERROR: <input>:${before.length}:${column + 1}: ${detail}\n | ${line}\n | ${'.'.repeat(column)}^`;
}

/** Messages for an unexpected end of input, keyed by the expected token. */
const unclosed: Readonly<Record<string, string>> = {
  RPAREN: "missing ')' at '<EOF>'",
  RBRACKET: "mismatched input '<EOF>' expecting {']', ','}",
  RBRACE: "mismatched input '<EOF>' expecting {'}', ','}",
  COLON: "mismatched input '<EOF>' expecting ':'",
};

const tokenAt = (expression: string, at: number): string =>
  /^(\w+|[=!<>]=|&&|\|\||"[^"]*"|'[^']*'|.)/s.exec(expression.slice(at))?.[0] ?? '';

/** Whether the text ends with an operator or opening bracket, so that an operand must follow. */
const expectsOperand = (before: string): boolean => /(^|[-+*/%<>=!&|(,[{:?])\s*$/.test(before);

const extraneousInputError = (expression: string, at: number, before = expression.slice(0, at)): string =>
  formatCelError(
    expression,
    at,
    `Syntax error: extraneous input '${tokenAt(expression, at)}' expecting ${expectsOperand(before) ? operands : '<EOF>'}`,
  );

const atEnd = (expression: string): string =>
  formatCelError(expression, expression.length, `Syntax error: mismatched input '<EOF>' expecting ${operands}`);

/**
 * Reports a character that cannot start a token, together with the next character. The token after that is reported as
 * extraneous.
 */
function tokenRecognitionError(expression: string, at: number, text: string): string {
  const first = formatCelError(expression, at, `Syntax error: token recognition error at: '${text}'`);
  const rest = /\S/.exec(expression.slice(at + text.length));
  const before = expression.slice(0, at);
  if (!rest) return expectsOperand(before) ? `${first}\n${atEnd(expression)}` : first;
  return `${first}\n${extraneousInputError(expression, at + text.length + rest.index, before)}`;
}

/** `message` is the cel-js error message. */
export function formatCelSyntaxError(expression: string, at: number, message: string): string {
  const reserved = /^Reserved identifier: (\w+)/.exec(message)?.[1];
  if (reserved) return formatCelError(expression, at, `reserved identifier: ${reserved}`);
  if (message.includes('iteration variable')) return formatCelError(expression, at, 'argument must be a simple name');

  const character = /^Unexpected character: ([^'])$/.exec(message)?.[1];
  if (character)
    return tokenRecognitionError(expression, at, '=&|'.includes(character) ? expression.slice(at, at + 2) : character);
  if (message.startsWith('Unterminated string')) return tokenRecognitionError(expression, at, expression.slice(at));

  const awaited = unclosed[/^Expected (\w+), got EOF/.exec(message)?.[1] ?? ''];
  if (awaited) return formatCelError(expression, expression.length, `Syntax error: ${awaited}`);
  if (message === 'Expected IDENTIFIER, got DOT')
    return formatCelError(expression, at, "Syntax error: no viable alternative at input '..'");

  return at >= expression.trimEnd().length ? atEnd(expression) : extraneousInputError(expression, at);
}

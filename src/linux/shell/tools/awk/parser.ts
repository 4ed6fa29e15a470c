// Parses an awk program: rules, functions and statements.

import type { AwkExpression, AwkFunctionDefinition, AwkProgram, AwkRedirect, AwkRule, AwkStatement } from './ast.ts';
import { AwkExpressionParser } from './expressions.ts';
import { AwkError } from './lexer.ts';

class AwkParser extends AwkExpressionParser {
  private readonly functions = new Map<string, AwkFunctionDefinition>();

  program(): AwkProgram {
    const rules: AwkRule[] = [];
    for (this.blanks(); this.next.kind !== 'end'; this.blanks()) {
      if (this.accept('function') || this.accept('func')) this.definition();
      else rules.push(this.rule());
    }
    const last = this.next.line + 1;
    for (const { name } of this.called)
      if (!this.functions.has(name)) throw new AwkError(`line ${last}: function ${name} never defined`);
    return { rules, functions: this.functions };
  }

  private blanks(): void {
    while (this.next.kind === 'newline' || this.next.text === ';') this.advance();
  }

  private lines(): void {
    while (this.next.kind === 'newline') this.advance();
  }

  private definition(): void {
    const name = this.advance().text;
    this.expect('(');
    const parameters: string[] = [];
    while (!this.accept(')')) {
      parameters.push(this.advance().text);
      this.accept(',');
      this.lines();
    }
    this.lines();
    this.functions.set(name, { parameters, body: this.block() });
  }

  private rule(): AwkRule {
    const when = this.next.text;
    if (when === 'BEGIN' || when === 'END') {
      this.advance();
      return { when, body: this.block() };
    }
    const from = this.isNext('{') ? undefined : this.expression();
    const to = from && this.accept(',') ? this.expression() : undefined;
    return { when: { from, to }, body: this.isNext('{') ? this.block() : undefined };
  }

  private block(): AwkStatement {
    this.expect('{');
    const body: AwkStatement[] = [];
    for (this.blanks(); !this.accept('}'); this.blanks()) {
      if (this.next.kind === 'end') this.fail();
      body.push(this.statement());
    }
    return { type: 'block', body };
  }

  /** Requires a statement terminator: a semicolon, newline or closing brace. */
  private ended<S extends AwkStatement>(statement: S): S {
    if (!this.accept(';') && this.next.kind !== 'newline' && !this.isNext('}') && this.next.kind !== 'end') this.fail();
    return statement;
  }

  private statement(): AwkStatement {
    const { text, kind } = this.next;
    if (text === '{' && kind === 'operator') return this.block();
    if (text === ';' && kind === 'operator') {
      this.advance();
      return { type: 'block', body: [] };
    }
    if (kind === 'keyword') {
      if (text === 'if') return this.condition();
      if (text === 'while' || text === 'do' || text === 'for') return this.loop(text);
    }
    return this.ended(this.simple());
  }

  /** Parses a simple statement, as allowed in the initializer and step of a `for` loop. */
  private simple(): AwkStatement {
    const { text, kind } = this.next;
    if (kind !== 'keyword' || text === 'getline') return { type: 'expression', of: this.expression() };
    this.advance();
    const hasValue = (): boolean =>
      this.next.kind !== 'newline' && this.next.kind !== 'end' && !this.isNext(';') && !this.isNext('}');
    switch (text) {
      case 'print':
      case 'printf':
        return this.print(text === 'printf');
      case 'delete': {
        const name = this.advance().text;
        return { type: 'delete', name, keys: this.accept('[') ? this.list(']') : undefined };
      }
      case 'break':
      case 'continue':
      case 'next':
      case 'nextfile':
        return { type: 'leave', how: text };
      case 'exit':
      case 'return':
        return { type: text, value: hasValue() ? this.expression() : undefined };
      default:
        return this.fail(text);
    }
  }

  private print(formatted: boolean): AwkStatement {
    const args = this.printed();
    const how = (['>', '>>', '|'] as const).find((operator) => this.accept(operator));
    const redirect: AwkRedirect | undefined = how && { how, to: this.target() };
    return { type: 'print', args, formatted, redirect };
  }

  private target(): AwkExpression {
    return this.withoutGreater(() => this.concatenation());
  }

  private condition(): AwkStatement {
    this.advance();
    this.expect('(');

    const test = this.expression();
    this.expect(')');
    this.lines();

    const yes = this.statement();
    const back = this.place;
    this.blanks();
    if (!this.accept('else')) {
      this.place = back;
      return { type: 'if', test, yes };
    }

    this.lines();
    return { type: 'if', test, yes, no: this.statement() };
  }

  private loop(kind: string): AwkStatement {
    this.advance();
    if (kind === 'do') {
      this.lines();
      const body = this.statement();
      this.blanks();
      this.expect('while');
      this.expect('(');
      const test = this.expression();
      this.expect(')');
      return this.ended({ type: 'while', test, body, isLate: true });
    }
    this.expect('(');
    if (kind === 'while') {
      const test = this.expression();
      this.expect(')');
      return { type: 'while', test, body: this.body(), isLate: false };
    }
    return this.each() ?? this.counted();
  }

  private body(): AwkStatement {
    this.lines();
    return this.statement();
  }

  /** Parses `for (key in array)`. */
  private each(): AwkStatement | undefined {
    const back = this.place;
    const variable = this.advance();
    if (variable.kind === 'name' && this.accept('in') && this.next.kind === 'name') {
      const name = this.advance().text;
      if (this.accept(')')) return { type: 'each', variable: variable.text, name, body: this.body() };
    }
    this.place = back;
    return undefined;
  }

  private counted(): AwkStatement {
    const begin = this.isNext(';') ? undefined : this.simple();
    this.expect(';');
    this.lines();

    const test = this.isNext(';') ? undefined : this.expression();
    this.expect(';');
    this.lines();

    const step = this.isNext(')') ? undefined : this.simple();
    this.expect(')');
    return { type: 'for', begin, test, step, body: this.body() };
  }
}

/** Throws AwkError. */
export const parseAwkProgram = (text: string): AwkProgram => new AwkParser(text).program();

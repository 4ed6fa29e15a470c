// Prints functions as bash does: one command per line, indented by four spaces per level. Words keep their original
// spelling.
import type { CommandNode, CompoundList, Pipeline, PipelineNode, Redirection, Statement } from 'unbash';
import type { ShellFunctionDefinition } from './types.ts';

const indentation = (level: number): string => ' '.repeat(4 * level);

class SyntaxPrinter {
  constructor(private readonly source: string) {}

  private text({ pos, end }: { pos: number; end: number }): string {
    return this.source.slice(pos, end);
  }

  /** Prints statements on separate lines. The last one has no semicolon in brace groups and case items. */
  private list(statements: readonly Statement[], level: number, isClosed: boolean): string {
    let out = indentation(level);
    for (const [i, statement] of statements.entries()) {
      const isLast = i === statements.length - 1;
      out += this.node(statement.command, level);
      if (statement.background) out += isLast ? ' &' : ' & ';
      else if (!isLast) out += `${this.endsInDocument(statement.command) ? '\n' : ';'}\n${indentation(level)}`;
      else if (isClosed) out += ';';
    }
    return out;
  }

  private endsInDocument(node: Statement['command']): boolean {
    return 'redirects' in node && node.redirects.some(({ type }) => type === 'HereDoc');
  }

  private node(node: Statement['command'], level: number): string {
    if (node.type === 'AndOr')
      return node.commands
        .map((command, i) => (i === 0 ? '' : ` ${node.operators[i - 1]} `) + this.command(command, level))
        .join('');
    return this.command(node, level);
  }

  private pipeline({ prefixes, commands, operators }: Pipeline, level: number): string {
    const marks = prefixes.map((prefix) => (prefix.type === 'Time' ? 'time ' : '! ')).join('');
    return (
      marks +
      commands
        .map(
          (command, i) =>
            (i === 0 ? '' : ` ${operators[i - 1] === '|&' ? '2>&1 |' : '|'} `) + this.command(command, level),
        )
        .join('')
    );
  }

  private redirection(one: Redirection): string {
    const number = one.descriptor ? this.text(one.descriptor) : '';
    if (one.type === 'HereDoc') return `${number}${one.operator}${one.delimiter?.text ?? ''}`;
    const target = one.target ? this.text(one.target) : '';
    return `${number}${one.operator}${/&$/.test(one.operator) || one.operator === '<<<' ? '' : ' '}${one.operator === '<<<' ? ' ' : ''}${target}`;
  }

  private documents(redirects: readonly Redirection[]): string {
    return redirects
      .map((one) => (one.type === 'HereDoc' ? `\n${one.body.text}${one.delimiter?.value ?? ''}` : ''))
      .join('');
  }

  command(node: PipelineNode, level: number): string {
    switch (node.type) {
      case 'Pipeline':
        return this.pipeline(node, level);
      case 'Command': {
        const parts = [
          ...node.prefix.filter(({ type }) => type === 'Assignment'),
          ...(node.name ? [node.name] : []),
          ...node.args,
        ].map((part) => this.text(part));
        return (
          [...parts, ...node.redirects.map((one) => this.redirection(one))].join(' ') + this.documents(node.redirects)
        );
      }
      case 'Function':
        return `function ${node.name.text} () \n${indentation(level)}${this.body(node.body, level)}`;
      case 'Redirected':
        return `${this.command(node.command, level)} ${node.redirects.map((one) => this.redirection(one)).join(' ')}${this.documents(node.redirects)}`;
      default:
        return this.compound(node, level);
    }
  }

  private compound(node: CommandNode, level: number): string {
    const inner = ({ commands }: CompoundList, isClosed = true): string => this.list(commands, level + 1, isClosed);
    const plain = ({ commands }: CompoundList): string => this.list(commands, level, false).trimStart();
    const end = indentation(level);
    switch (node.type) {
      case 'BraceGroup':
        return `{ \n${inner(node.body, false)}\n${end}}`;
      case 'Subshell':
        return `( ${plain(node.body)} )`;
      case 'While':
        return `${node.kind} ${plain(node.clause)}; do\n${inner(node.body)}\n${end}done`;
      case 'For':
      case 'Select':
        return `${node.type === 'For' ? 'for' : 'select'} ${node.name.text}${node.wordlist ? ` in ${node.wordlist.map((word) => this.text(word)).join(' ')}` : ''};\n${end}do\n${inner(node.body)}\n${end}done`;
      case 'ArithmeticFor': {
        const head = /\(\(([\s\S]*?)\)\)\s*(?:;\s*)?(?:do|\{)/.exec(this.text(node))?.[1] ?? '';
        return `for ((${head
          .split(';')
          .map((part) => part.trim())
          .join('; ')}))\n${end}do\n${inner(node.body)}\n${end}done`;
      }
      case 'If': {
        // bash prints `elif` as an `if` nested in `else`.
        const [next, ...others] = node.elif;
        // biome-ignore lint/suspicious/noThenProperty: `then` is a field of the syntax tree
        const rest = next && { ...node, clause: next.clause, then: next.then, elif: others };
        const otherwise = rest
          ? `${indentation(level + 1)}${this.compound(rest, level + 1)};`
          : node.else && inner(node.else);
        return `if ${plain(node.clause)}; then\n${inner(node.then)}\n${otherwise ? `${end}else\n${otherwise}\n` : ''}${end}fi`;
      }
      case 'Case': {
        const items = node.items.map(({ pattern, body, terminator }) => {
          const commands = body.commands.length > 0 ? `${this.list(body.commands, level + 2, false)}\n` : '';
          return `${indentation(level + 1)}${pattern.map((word) => this.text(word)).join(' | ')})\n${commands}${indentation(level + 1)}${terminator ?? ';;'}\n`;
        });
        return `case ${this.text(node.word)} in \n${items.join('')}${end}esac`;
      }
      default:
        return this.text(node);
    }
  }

  /** A body that is not a brace group is wrapped in braces. */
  body(node: ShellFunctionDefinition['body'], level: number): string {
    if (node.type === 'CompoundList')
      return `{ \n${this.list(node.commands, level + 1, false)}\n${indentation(level)}}`;
    if (node.type === 'BraceGroup') return this.compound(node, level);
    if (node.type === 'Redirected' && node.command.type === 'BraceGroup') return this.command(node, level);
    return `{ \n${indentation(level + 1)}${this.command(node, level + 1)}\n${indentation(level)}}`;
  }
}

/** Formats a function definition as `declare -f` and `type` print it. */
export const formatShellFunction = (
  name: string,
  { body, source }: Pick<ShellFunctionDefinition, 'body' | 'source'>,
): string => `${name} () \n${new SyntaxPrinter(source).body(body, 0)}`;

/** Formats a command for `$BASH_COMMAND`. */
export const formatShellCommand = (node: PipelineNode, source: string): string =>
  new SyntaxPrinter(source).command(node, 0);

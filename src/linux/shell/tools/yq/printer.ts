// Formats the results of yq, with `---` between those of different documents.
import { formatJsonNode } from './json.ts';
import { isTruthy, sourceOf, type YqDocumentSource, type YqNode } from './nodes.ts';
import { formatYamlNode } from './yaml.ts';

export interface YqOutputOptions {
  format: 'yaml' | 'json';
  indent: number;
  isCompact: boolean;
  /** Prints a scalar without its quotes and comments. */
  unwrapsScalars: boolean;
  hasSeparators: boolean;
  hasColors: boolean;
  /** What follows each result. */
  terminator: '\n' | '\0';
}

export class YqPrinter {
  /** Whether a result was neither null nor false. */
  hasMatch = false;
  private previous: YqDocumentSource | undefined;

  constructor(private readonly options: YqOutputOptions) {}

  private formatValue(node: YqNode): string {
    const { format, indent, unwrapsScalars, hasColors } = this.options;
    if (node.kind === 'scalar' && unwrapsScalars) return node.header && node.text === '' ? '' : `${node.text}\n`;
    return format === 'json' ? `${formatJsonNode(node, indent, hasColors)}\n` : formatYamlNode(node, this.options);
  }

  /** As in yq, every result from a file other than the first one is preceded by a separator. */
  private formatHeader(node: YqNode): string {
    const { header = '' } = node;
    const source = sourceOf(node);
    const { documentIndex, fileIndex } = this.previous ?? source;
    this.previous = { ...source, fileIndex };
    if (this.options.format === 'json') return '';
    if (!this.options.hasSeparators) return header.replace(/^[ \t]*---\s*?\n/gm, '');

    const isOtherDocument = source.documentIndex !== documentIndex || source.fileIndex !== fileIndex;
    return isOtherDocument && !header.startsWith('---') ? `---\n${header}` : header;
  }

  format(node: YqNode): string {
    this.hasMatch ||= isTruthy(node);
    const value = this.formatValue(node).replace(/\n$/, this.options.terminator);
    return this.formatHeader(node) + value;
  }
}

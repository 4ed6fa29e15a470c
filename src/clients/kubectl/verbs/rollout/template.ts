// Describes a Pod template for `kubectl rollout history`. Tabs are printed literally, because no tab writer aligns that
// output.

import { DescribeWriter } from '#kubernetes/apis/describe/describeWriter.ts';
import { writePodTemplate } from '#kubernetes/apis/describe/podTemplate.ts';
import type { Json } from '#lib/json.ts';
import type { Release } from '#releases/index.ts';

class PlainDescription extends DescribeWriter {
  constructor(
    release: Release,
    private readonly pieces: string[] = [],
    private readonly before = '',
  ) {
    super(release);
  }

  override nested(level: number): DescribeWriter {
    return new PlainDescription(this.release, this.pieces, this.before + '  '.repeat(level));
  }

  override piece(text: string): void {
    this.pieces.push(this.before + text);
  }

  override settle(): void {}

  override text(): string {
    return this.pieces.join('');
  }
}

export function describePodTemplate(template: Json, release: Release): string {
  const out = new PlainDescription(release);
  writePodTemplate(out, template);
  return out.text();
}

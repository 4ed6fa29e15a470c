// Renders the complete `kubectl describe` output for one object, including its Events.
import type { KubeObject } from '../../apimachinery/object.ts';
import type { DescribeContext, Describer } from './contract.ts';
import { DescribeWriter } from './describeWriter.ts';
import { writeEvents } from './events.ts';

export function describeObject(describer: Describer, object: KubeObject, context: DescribeContext): string {
  const out = new DescribeWriter(context.release, context.zone);
  describer.describe(object, out, context);
  writeEvents(out, describer, object, context);
  return out.text();
}

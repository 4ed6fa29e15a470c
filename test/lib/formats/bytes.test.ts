import { array, assert, constantFrom, oneof, property, string, uint8Array } from 'fast-check';
import { expect, it } from 'vitest';
import { fromBytes, toBytes } from '#lib/formats/bytes.ts';

it('bytes survive a round trip through a string', async () => {
  const letters = array(constantFrom('a', '\0', 'é', '€', '😀', '\xed')).map((all) =>
    new TextEncoder().encode(all.join('')),
  );
  await assert(
    property(
      oneof(
        uint8Array({ maxLength: 40 }),
        letters,
        string().map((text) => new TextEncoder().encode(text)),
      ),
      (bytes) => {
        expect([...toBytes(fromBytes(bytes))]).toEqual([...bytes]);
      },
    ),
    { seed: 1, numRuns: 500 },
  );
});

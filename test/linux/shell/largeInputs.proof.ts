// Tests the tools that avoid copying a large input, and must still give the same results.
import { setFlagsFromString } from 'node:v8';
import { expect, it, onTestFinished } from 'vitest';
import { Terminal } from './terminal.ts';

// The results are those of the real jq.
it.each([
  ['reduce range(3) as $i ({}; .["k\\($i)"] = .)', '{"k0":{},"k1":{"k0":{}},"k2":{"k0":{},"k1":{"k0":{}}}}'],
  [
    'reduce range(3) as $i ({a: {}}; .a["k\\($i)"] = 1 | .b = .a | .a.c += 1)',
    '{"a":{"k0":1,"c":3,"k1":1,"k2":1},"b":{"k0":1,"c":2,"k1":1,"k2":1}}',
  ],
  ['reduce range(3) as $i ([]; . + [.])', '[[],[[]],[[],[[]]]]'],
  ['reduce range(3) as $i ([1]; . + .)', '[1,1,1,1,1,1,1,1]'],
  [
    'reduce range(3) as $i ({a: []}; .a += [$i] | .a |= [., .] | .a[0] += [9])',
    '{"a":[[[[0,9],[0],1,9],[[0,9],[0],1],2,9],[[[0,9],[0],1,9],[[0,9],[0],1],2]]}',
  ],
  ['reduce range(2) as $i ({n: []}; .n += ([1], [2]))', '{"n":[2,2]}'],
  ['reduce range(2) as $i ({n: []}; .n += [0] | if true, false then .n += [1] else .n += [2] end)', '{"n":[0,2,0,2]}'],
  ['reduce range(2) as $i ({n: []}; .n += [0] | (., .) | .n += [1])', '{"n":[0,1,0,1]}'],
  [
    'reduce range(2) as $i ([[0], [1]]; .[0] += [2] | .[0:1] |= . + . | .[0] += [3])',
    '[[0,2,3,2,3],[0,2,3,2],[0,2],[1]]',
  ],
  [
    'reduce range(2) as $i ({a: {b: {}}}; .a.b.n += 1 | .a *= {c: 1} | .d = .a.b | .a.b.n += 1)',
    '{"a":{"b":{"n":4},"c":1},"d":{"n":3}}',
  ],
  ['reduce range(3) as $i ({}; .a += [$i] | select($i != 1))', '{"a":[2]}'],
  ['{a: [1]} | [., reduce range(2) as $i (.; .a += [$i]), .]', '[{"a":[1]},{"a":[1,0,1]},{"a":[1]}]'],
  ['reduce range(3) as $i ({}; .a += [$i] | .a as $a | .a += [9] | .b = $a)', '{"a":[0,9,1,9,2,9],"b":[0,9,1,9,2]}'],
  ['[foreach range(3) as $i ({}; .a += [$i])]', '[{"a":[0]},{"a":[0,1]},{"a":[0,1,2]}]'],
  ['{a: null, b: null} | (.a, .b, .a) += [1]', '{"a":[1,1],"b":[1]}'],
  ['[[[1]], [2]] | (.[0][0], .[0], .[0][0][0]) |= [., .]', '[[[[[[1],[1]],[[1],[1]]]],[[[1],[1]]]],[2]]'],
  ['[[1], [2], [3]] | [add, .]', '[[1,2,3],[[1],[2],[3]]]'],
  ['[{a: 1}, null, {b: 2, a: 3}] | [add, .]', '[{"a":3,"b":2},[{"a":1},null,{"b":2,"a":3}]]'],
  ['[range(6)] | [del(.[0, 2, 9], .[4:]), map_values(select(. > 3)), .]', '[[1,3],[4,5],[0,1,2,3,4,5]]'],
])('jq changes nothing that is used again: %s', async (program, result) => {
  expect((await new Terminal({ program }).type('jq -nc -f program')).stdout).toBe(`${result}\n`);
});

it.each(['reduce range(1e5) as $i (0; . + $i)', '[range(1e5) | [.]] | add | length'])(
  'Ctrl-C stops jq before its first output: %s',
  async (program) => {
    const { stdout, status } = await new Terminal({}).type(`jq -n '${program}'`, { interruptAfter: 0 });
    expect({ stdout, status }).toEqual({ stdout: '', status: 130 });
  },
);

it.each(['base64', 'base32'])('%s decodes 4 MB, and stops at invalid input', async (tool) => {
  // In a long-running process, V8 stops optimizing regular expressions, and a long match then overflows the stack.
  setFlagsFromString('--no-regexp-optimization');
  onTestFinished(() => setFlagsFromString('--regexp-optimization'));
  const terminal = new Terminal({ large: 'abcdefghi\n'.repeat(400_000) });
  expect(await terminal.type(`{ ${tool} large; echo '!'; } | ${tool} -d | cmp - large`)).toEqual({
    stdout: '',
    stderr: `${tool}: invalid input\n`,
    status: 0,
  });
});

it('leaves the rest of a large file to the next reader', async () => {
  const terminal = new Terminal({ large: Array.from({ length: 300_000 }, (_, i) => `${i}\n`).join('') });
  const { stdout } = await terminal.type('{ read a; head -n 2; read b; echo $a $b; wc -l; } < large');
  expect(stdout).toBe('1\n2\n0 3\n299996\n');
});

// apt-mark: holds packages at their installed version.
import { machineOf } from '../commandEnvironment.ts';
import { defineAptTool } from './aptOptions.ts';
import { getPackageTable, isKnownPackage, setPackageHold } from './installed.ts';

export const aptMark = defineAptTool([], function* (call, options) {
  const { out, err } = call;
  const machine = machineOf(call);
  const [verb = '', ...words] = options.words;
  const packages = getPackageTable(machine);
  const print = (names: readonly string[]): number => {
    out.push(
      [...names]
        .sort()
        .map((name) => `${name}\n`)
        .join(''),
    );
    return 0;
  };
  const isSelected = (name: string): boolean => words.length === 0 || words.includes(name);
  if (verb === 'showhold' || verb === 'showheld')
    return print(Object.keys(packages).filter((name) => packages[name]?.held && isSelected(name)));
  if (verb === 'showmanual') return print(Object.keys(packages).filter(isSelected));
  if (verb === 'showauto') return print([]);
  if (verb !== 'hold' && verb !== 'unhold') {
    err.push(`E: Invalid operation ${verb}\n`);
    return 100;
  }

  const unknown = words.filter((name) => !isKnownPackage(machine, name));
  for (const name of unknown) err.push(`E: Unable to locate package ${name}\n`);
  if (unknown.length > 0 || words.length === 0) {
    err.push('E: No packages found\n');
    return 100;
  }

  if (machine.user !== 'root') {
    err.push(
      "E: Could not create temporary file for '/var/lib/apt/extended_states' - mkstemp (13: Permission denied)\n",
    );
    return 100;
  }

  const isHeld = verb === 'hold';
  const isDone = (name: string): boolean => (packages[name]?.held === true) === isHeld;
  const done = words.filter(isDone);
  out.push(done.map((name) => `${name} was already ${isHeld ? 'set' : 'not'} on hold.\n`).join(''));
  for (const name of words.filter((each) => !done.includes(each))) {
    setPackageHold(machine, name, isHeld);
    out.push(isHeld ? `${name} set on hold.\n` : `Canceled hold on ${name}.\n`);
  }

  return 0;
});

// Tests the names of time zones. The verdicts are those of kube-apiserver v1.34 for a CronJob's timeZone.
import { expect, it } from 'vitest';
import { isTimeZone } from '#lib/go/timeZone.ts';

it('accepts the zones and the old aliases of the zone database', () => {
  const names = 'EST MST CET EST5EDT GMT+0 UTC Zulu Factory Asia/Calcutta Europe/Kyiv US/Pacific Etc/GMT+5 ROK'.split(
    ' ',
  );
  expect(names.filter(isTimeZone)).toEqual(names);
});

it('rejects abbreviations, offsets and names in another case', () => {
  const names = 'PST IST JST Asia/KOLKATA Us/Pacific utc +01:00 Etc/Unknown SystemV/EST5 US/Pacific-New'.split(' ');
  expect(names.filter(isTimeZone)).toEqual([]);
});

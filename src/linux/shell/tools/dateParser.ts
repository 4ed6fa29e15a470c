// Parses the date strings accepted by GNU date, touch and find: `2026-03-02 +3 days`, `Dec 23 12:43:04 2027 GMT`, `next
// monday`.

import { dayNames, monthNames } from '#lib/formats/calendar.ts';
import { getOwn } from '#lib/json.ts';
import { type DateParts, fromDateParts, toDateParts } from './dates.ts';

const units: Readonly<Record<string, readonly [index: 0 | 1 | 2 | 3 | 4 | 5, factor: number]>> = {
  // The index of the date component that the unit adds to, and the multiplier.
  year: [0, 1],
  month: [1, 1],
  fortnight: [2, 14],
  week: [2, 7],
  day: [2, 1],
  hour: [3, 1],
  minute: [4, 1],
  min: [4, 1],
  second: [5, 1],
  sec: [5, 1],
};
const ordinals: Readonly<Record<string, number>> = {
  last: -1,
  this: 0,
  next: 1,
  first: 1,
  third: 3,
  fourth: 4,
  fifth: 5,
  sixth: 6,
  seventh: 7,
  eighth: 8,
  ninth: 9,
  tenth: 10,
};
/** Time zone offsets in minutes east of UTC. */
const zones: Readonly<Record<string, number>> = {
  utc: 0,
  gmt: 0,
  ut: 0,
  z: 0,
  wet: 0,
  west: 60,
  bst: 60,
  cet: 60,
  cest: 120,
  eet: 120,
  eest: 180,
  msk: 180,
  ist: 330,
  jst: 540,
  est: -300,
  edt: -240,
  cst: -360,
  cdt: -300,
  mst: -420,
  mdt: -360,
  pst: -480,
  pdt: -420,
};
const relativeDays: Readonly<Record<string, number>> = { now: 0, today: 0, yesterday: -1, tomorrow: 1 };

const indexIn = (names: readonly string[], word: string): number =>
  word.length < 3
    ? -1
    : names.findIndex(
        (name) =>
          name.toLowerCase() === word ||
          name.slice(0, 3).toLowerCase() === word.replace(/\.$/, '') ||
          (word === 'sept' && name === 'September'),
      );

class DateStringParser {
  private rest: string;
  private date: [number, number, number] | undefined;
  private clock: [number, number, number] | undefined;
  private offset: number | undefined;
  private weekday: { day: number; weeks: number } | undefined;
  private readonly added: DateParts = [0, 0, 0, 0, 0, 0];
  private isRelative = false;

  constructor(
    text: string,
    private readonly now: number,
    private readonly zone: string,
  ) {
    this.rest = text.trim().toLowerCase();
  }

  private take(pattern: RegExp): RegExpExecArray | null {
    const found = pattern.exec(this.rest);
    if (found) this.rest = this.rest.slice(found[0].length).replace(/^[\s,]+/, '');
    return found;
  }

  /** Parses the whole string. Returns undefined if any part is not recognized. */
  parseAll(): number | undefined {
    const since = this.take(/^@(-?\d+(?:\.\d+)?)$/);
    if (since) return Math.floor(Number(since[1]) * 1000);
    while (this.rest !== '') if (!this.part()) return undefined;
    return this.instant();
  }

  private part(): boolean {
    return this.day() || this.time() || this.shortTime() || this.laterYear() || this.amount() || this.named();
  }

  private setDate(year: number, month: number, day: number): boolean {
    if (this.date || month < 1 || month > 12 || day < 1 || day > new Date(Date.UTC(year, month, 0)).getUTCDate())
      return false;
    this.date = [year, month, day];
    return true;
  }

  private day(): boolean {
    const iso =
      this.take(/^(\d{4})-(\d\d?)-(\d\d?)(?:t(?=\d)|(?!\d))/) ??
      this.take(/^(\d{4})\/(\d\d?)\/(\d\d?)(?!\d)/) ??
      this.take(/^(\d{4})(\d\d)(\d\d)(?:t(?=\d)|(?!\d))/);
    if (iso) return this.setDate(Number(iso[1]), Number(iso[2]), Number(iso[3]));

    const monthFirst = this.take(/^(\d\d?)\/(\d\d?)(?:\/(\d{2,4}))?(?!\d)/);
    if (monthFirst) return this.setDate(this.yearOf(monthFirst[3]), Number(monthFirst[1]), Number(monthFirst[2]));

    const dayFirst = this.take(/^(\d\d?)[ -]([a-z]{3,9})\.?(?:[ -](\d{4})(?!:))?(?![\w:])/);
    if (dayFirst?.[2]) {
      const month = indexIn(monthNames, dayFirst[2]);
      if (month >= 0) return this.setDate(this.yearOf(dayFirst[3]), month + 1, Number(dayFirst[1]));
      this.rest = `${dayFirst[0]} ${this.rest}`;
      return false;
    }

    const named = /^([a-z]{3,9})\.?\s+(\d\d?)(?![\d:])/.exec(this.rest);
    const month = named?.[1] ? indexIn(monthNames, named[1]) : -1;
    if (!named || month < 0) return false;

    this.take(/^[a-z]+\.?\s+\d+/);
    // `Dec 23 12:43:04 2027`: the year comes after the time.
    const year = this.take(/^(\d{4})(?![\d:])/);
    return this.setDate(this.yearOf(year?.[1]), month + 1, Number(named[2]));
  }

  private yearOf(text: string | undefined): number {
    if (text === undefined) return toDateParts(this.now, this.zone)[0];
    return text.length > 2 ? Number(text) : Number(text) + (Number(text) < 69 ? 2000 : 1900);
  }

  private time(): boolean {
    const found =
      this.take(/^(\d\d?):(\d\d)(?::(\d\d(?:[.,]\d+)?))?\s*([ap]\.?m\.?)?(?![\w:.])/) ??
      this.take(/^(\d\d?)()()\s*([ap]\.?m\.?)(?!\w)/) ??
      this.take(/^(\d\d?):(\d\d)(?::(\d\d(?:[.,]\d+)?))?(?=z|[-+]\d)/);
    if (!found) return false;

    const [, hours = '', minutes = '', seconds = '', half = ''] = found;
    const hour = half === '' ? Number(hours) : (Number(hours) % 12) + (half.startsWith('p') ? 12 : 0);
    if (this.clock || hour > 23 || Number(minutes) > 59 || Number.parseFloat(seconds || '0') > 60) return false;

    this.clock = [hour, Number(minutes), Number((seconds || '0').replace(',', '.'))];
    // A signed number after a time is always a zone offset: `10:00 + 2 hours` means 10:00 at UTC+2, plus one hour.
    const shift = this.take(/^([-+])\s*(\d\d?)(?::?(\d\d))?(?!\d)/);

    // No zone has such a large offset, so force a parse failure.
    if (Number(shift?.[2] ?? 0) > 24) this.rest = '?';
    if (shift) this.offset = (shift[1] === '-' ? -1 : 1) * (Number(shift[2]) * 60 + Number(shift[3] ?? 0));
    return true;
  }

  /** `20260302 1015` */
  private shortTime(): boolean {
    const found = this.date && !this.clock && this.take(/^(\d\d)(\d\d)(?![\w:]|\s*[a-z])/);
    if (!found || Number(found[1]) > 23 || Number(found[2]) > 59) return false;
    this.clock = [Number(found[1]), Number(found[2]), 0];
    return true;
  }

  /** `+3 days`, `2 weeks ago`, `next month`, `next monday` */
  private amount(): boolean {
    const found = this.take(
      /^([-+]?\s*\d+|last|this|next|first|third|fourth|fifth|sixth|seventh|eighth|ninth|tenth|an?)\s*([a-z]+)(\s+ago)?/,
    );
    if (!found) return false;
    const [, count = '', word = '', ago] = found;
    const amount = getOwn(ordinals, count) ?? (/^an?$/.test(count) ? 1 : Number(count.replace(/\s/g, '')));
    const day = indexIn(dayNames, word);
    if (day >= 0) {
      this.weekday = { day, weeks: amount };
      return true;
    }
    return this.add(word, ago ? -amount : amount);
  }

  /** `Dec 23 12:43:04 2027 GMT` */
  private laterYear(): boolean {
    const year = this.date && this.clock && this.take(/^(\d{4})(?![\d:]|\s*(?:year|month|week|day|hour|min|sec))/);
    if (!year || !this.date) return false;
    this.date[0] = Number(year[1]);
    return true;
  }

  private add(word: string, amount: number): boolean {
    const unit = getOwn(units, word) ?? getOwn(units, word.replace(/s$/, ''));
    if (!unit) return false;
    this.added[unit[0]] += amount * unit[1];
    this.isRelative = true;
    return true;
  }

  private named(): boolean {
    const word = this.take(/^[a-z]+/)?.[0];
    if (word === undefined) return false;

    const days = getOwn(relativeDays, word);
    if (days !== undefined) return this.add('day', days);
    if (word === 'midnight' || word === 'noon') {
      this.clock = [word === 'noon' ? 12 : 0, 0, 0];
      return true;
    }

    const day = indexIn(dayNames, word);
    if (day >= 0) {
      this.weekday = { day, weeks: 0 };
      return true;
    }

    const offset = getOwn(zones, word);
    if (offset !== undefined) {
      this.offset = offset;
      const shift = this.take(/^([-+]\d\d?)(?::?(\d\d))?(?!\s*[a-z\d])/);
      if (shift) this.offset += Number(shift[1]) * 60;
      return true;
    }

    return this.add(word, this.take(/^ago/) ? -1 : 1);
  }

  private instant(): number {
    const shifted = this.offset === undefined ? this.now : this.now + this.offset * 60_000;
    const parts = toDateParts(shifted, this.offset === undefined ? this.zone : '');
    const [year, month, day] = this.date ?? parts;
    const keepsClock = this.isRelative && !this.date && !this.weekday;
    const [hour, minute, second] = this.clock ?? (keepsClock ? [parts[3], parts[4], parts[5]] : [0, 0, 0]);
    const { added } = this;
    let days = day + added[2];
    if (this.weekday) {
      const today = new Date(Date.UTC(year, month - 1, days)).getUTCDay();
      const ahead = (this.weekday.day - today + 7) % 7;
      days += ahead + 7 * (this.weekday.weeks - (this.weekday.weeks > 0 && ahead > 0 ? 1 : 0));
    }

    const at = fromDateParts(
      [year + added[0], month + added[1], days, hour, minute, Math.floor(second)],
      this.offset === undefined ? this.zone : '',
    );
    return (
      at -
      (this.offset ?? 0) * 60_000 +
      Math.floor((second % 1) * 1000) +
      ((added[3] * 60 + added[4]) * 60 + added[5]) * 1000
    );
  }
}

/** Parses a date string into epoch milliseconds. Returns undefined if it is invalid. */
export function parseDateString(text: string, now: number, zone = ''): number | undefined {
  const own = /^\s*TZ="([^"]*)"\s*/.exec(text);
  const words = own ? text.slice(own[0].length) : text;
  if (words.trim() === '') return parseDateString('today 00:00', now, own?.[1] ?? zone);
  return new DateStringParser(words, now, own?.[1] ?? zone).parseAll();
}

// Maps Hangul to the keys that produce it on the standard Korean keyboard (Dubeolsik), so that letter shortcuts work
// while the Korean input method is on.

/** The keys of the compatibility jamo, from U+3131 to U+3163. A doubled consonant is typed with Shift. */
const jamoKeys =
  'r r rt s sw sg e e f fr fa fq ft fx fv fg a q q qt t t d w w c z x v g k o i o j p u p h hk ho hl y n nj np nl b m ml l'.split(
    ' ',
  );
const firstJamo = 0x3131;
const firstVowel = 0x314f;

/** The consonants that can start and end a syllable, in the order of Unicode's syllable block. */
const initials = 'ㄱㄲㄴㄷㄸㄹㅁㅂㅃㅅㅆㅇㅈㅉㅊㅋㅌㅍㅎ';
const finals = 'ㄱㄲㄳㄴㄵㄶㄷㄹㄺㄻㄼㄽㄾㄿㅀㅁㅂㅄㅅㅆㅇㅈㅊㅋㅌㅍㅎ';

function splitSyllable(syllable: string): string {
  const index = syllable.charCodeAt(0) - 0xac00;
  const vowel = String.fromCharCode(firstVowel + (Math.floor(index / 28) % 21));
  return initials.charAt(Math.floor(index / (21 * 28))) + vowel + finals.charAt((index % 28) - 1);
}

/** Replaces each jamo and syllable with the letters that the user pressed. Other characters are kept. */
export const toLatinKeys = (text: string): string =>
  text
    .replace(/[가-힣]/g, splitSyllable)
    .replace(/[ㄱ-ㅣ]/g, (jamo) => jamoKeys[jamo.charCodeAt(0) - firstJamo] ?? jamo);

export const endsWithHangul = (text: string): boolean => /[ㄱ-ㅣ가-힣]$/.test(text);

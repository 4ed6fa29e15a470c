// Turns the words of a command into one topic, or into an error that says how to go on.
import { didYouMean, findTypo } from '#lib/formats/editDistance.ts';
import { printable } from '#lib/formats/printable.ts';
import { domains, findTopics, type Topic } from '../labs/index.ts';
import { SessionError, type SessionStore } from './sessionStore.ts';

type TopicStore = Pick<SessionStore, 'skills' | 'pages'>;

export const listTopicTitles = ({ skills, domain }: Topic): string[] =>
  domain ? [domains[domain]] : skills.map(({ title }) => title);

export const nameTopic = (topic: Topic): string => listTopicTitles(topic).join(', ');

/** Returns undefined for unknown words, and throws for ambiguous ones. */
export function findTopic(store: TopicStore, text: string): Topic | undefined {
  const topics = findTopics(store, text);
  if (topics.length <= 1) return topics[0];

  const choices = [...new Set(topics.flatMap(({ skills }) => skills))].map(({ id, title }) => `${id} (${title})`);
  throw new SessionError(`"${printable(text)}" can mean several topics. Name one of them: ${choices.join(', ')}.`);
}

/** The end of the message for unknown words. `names` are the other things that the command accepts. */
export function suggestTopic(store: TopicStore, text: string, names: readonly string[]): string {
  const keywords = store.pages().flatMap((page) => (page.skills ? page.keywords : []));
  const topics = [...new Set([...store.skills().map(({ id }) => id), ...Object.keys(domains), ...keywords])];
  const similar = findTypo(text.toLowerCase(), topics);
  return didYouMean(text, names) || didYouMean(text, topics) || (similar ? ` Did you mean ${similar}?` : '');
}

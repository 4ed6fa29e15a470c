// The lines that name the topic of a command, and that lead from a search to the topic's tutorial and new tasks.
import { joinWithAnd } from '#lib/formats/stringFormat.ts';
import type { Topic } from '#practice/labs/index.ts';
import { listTopicTitles, nameTopic } from '#practice/session/topics.ts';
import { formatUserMessage, quoteShellArgument } from '../../system/invocation.ts';

/** Empty if the user has typed the ID of the skill or the domain. */
export const formatTopicLine = (text: string | undefined, topic: Topic | undefined): string =>
  !topic || [topic.domain, topic.skills.length === 1 && topic.skills[0]?.id].includes(text)
    ? ''
    : `Topic: ${nameTopic(topic)}\n\n`;

export const formatSetOffer = (query: string, topic: Topic): string =>
  formatUserMessage(
    `For new, timed tasks on ${joinWithAnd(listTopicTitles(topic))}, run \`cka-lab exam start ${quoteShellArgument(query)}\`.\n`,
  );

export const formatRereadOffer = (pageId: string): string =>
  formatUserMessage(`To read the tutorial on this topic, run \`cka-lab docs ${pageId}\`.\n`);

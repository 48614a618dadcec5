import type { HostedGame } from "../../../../protocol/api/hostedGames";
import type { GameQuests, IndexedQuest } from "../../../../protocol/api/indexerApi";
import type { QuestProgress } from "../../../../protocol/api/siteNetwork";
import { expectedProgress, type QuestTotals } from "../../../../protocol/progress/questProgress";
import { ask } from "../../../../sdk/site/server";
import { localize } from "../../chain/games";
import { server } from "../../chain/networkState";
import { MINUTE_MS, SOON_MS, useApi, useCachedQuery } from "../../chain/queries";
import { t } from "../../ui/language";
import { catalogueOf } from "../market/catalogue";
import { recentGames } from "./progress/recentGames";
import { isOpen, questsPath } from "./quests";

const has = (bits: string | undefined, bit: number): boolean => ((BigInt(bits ?? 0) >> BigInt(bit)) & 1n) === 1n;

/**
 * Reads a game's open and claimed quests and its achievements, each with a player's progress. That includes the games
 * that have just ended in this page.
 * @param owner The player's lowercase address, or undefined if nobody is signed in.
 */
export function useQuests(game: HostedGame, owner: string | undefined) {
  const { quests = [], claimed = [], achievements } = useApi<GameQuests>(questsPath(game.id, owner)).value ?? {};
  const isAsked = owner !== undefined && quests.length > 0;
  const read = async () => (isAsked ? ask<QuestProgress[]>(server, `/sponsor/quests/${owner}`) : []);
  const recent = recentGames.value.filter((each) => each.owner === owner);
  // A response from before the latest game would not list that game as pending.
  const progress = useCachedQuery(`progress ${isAsked && owner} ${recent.at(-1)?.table}`, read, {
    topics: [owner],
    everyMs: (all) => (all?.some(({ pending }) => pending.length > 0) ? SOON_MS : MINUTE_MS),
  }).value;
  const named = game.manifest.achievements.map((each) => localize(each));
  const shown = quests.flatMap((quest) => {
    const isClaimed = claimed.includes(quest.id);
    const counted = progress?.find((each) => each.quest === quest.id);
    const own = counted && expectedProgress(counted, recent);
    const reward = catalogueOf(game).find(({ id }) => `${id}` === quest.item);
    if (reward === undefined || !(isClaimed || (game.isListed && isOpen(quest)))) return [];
    const steps = stepsOf(quest, named, own);
    const sum = (key: "done" | "wanted"): number => steps.reduce((total, step) => total + step[key], 0);
    const counts = steps.map(({ name, done, wanted }) => `${name} ${done}/${wanted}`);
    const isDone = sum("done") === sum("wanted");
    const isPending = own?.isPending === true;
    return [
      {
        quest,
        reward,
        isClaimed,
        isDone,
        isPending,
        counts: (isPending ? [...counts, t("Pending")] : counts).join(" · "),
        fraction: isDone ? 1 : sum("done") / sum("wanted"),
      },
    ];
  });
  return {
    quests: shown,
    hasProgress: progress !== undefined,
    achievements: named.map((each, bit) => ({ ...each, isAchieved: has(achievements, bit) })),
  };
}

function stepsOf(quest: IndexedQuest, named: readonly { readonly name: string }[], own: QuestTotals | undefined) {
  const steps: (readonly [name: string, done: number, wanted: number])[] = [
    [t("Games"), own?.played ?? 0, quest.played],
    [t("Wins"), own?.won ?? 0, quest.won],
    ...Array.from(
      { length: 256 },
      (_, bit) =>
        [
          named[bit]?.name ?? `#${bit}`,
          Number(has(own?.achievements, bit)),
          Number(has(quest.achievements, bit)),
        ] as const,
    ),
  ];
  return steps
    .filter(([, , wanted]) => wanted > 0)
    .map(([name, done, wanted]) => ({ name, done: Math.min(done, wanted), wanted }));
}

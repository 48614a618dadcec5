import type { ErrorCatalogue } from "./explanation";

/** Errors of `GameQuests`. */
export const QUEST_ERRORS: ErrorCatalogue = {
  UnknownQuest: ["no quest has this ID", "check the ID"],
  QuestEndPassed: ["the quest's deadline has passed", "choose another quest, or a later deadline for a new one"],
  QuestEmpty: ["the quest has no goal or no reward", "set a goal, a reward and a number of claims"],
  QuestTooLong: ["a quest can count at most 100 games", "use fewer games"],
  QuestExhausted: ["all of the quest's rewards have been claimed", "choose another quest"],
  QuestDefinerGone: [
    "the quest's creator no longer runs the game or its reward, so the quest pays nothing",
    "choose another quest",
  ],
  QuestClaimedAlready: ["the account has already claimed this quest's reward", "each account can claim it only once"],
  SessionsNotAscending: [
    "the list of games is out of order, or contains a duplicate",
    "sort the games by ID, and list each once",
  ],
  SessionNotCounted: [
    "one of the games does not count toward this quest for the account",
    "use only its own settled matches of this game that ended after the quest began",
  ],
  QuestNotFulfilled: [
    "the account has not played or won enough games for this quest",
    "play more games, then claim again",
  ],
  AchievementMissing: [
    "the account has not earned a required achievement since the quest began",
    "earn the achievement, then claim again",
  ],
};

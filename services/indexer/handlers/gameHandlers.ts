import type { GameRegistryAbi } from "../../../protocol/abi/gameRegistry";
import { MAX_VERSIONS, firstIdIn } from "../../../protocol/game/versions";
import type { Changes } from "../changes";
import type { Entities } from "../entities";
import type { Handlers } from "./handler";

/** Handlers of `GameRegistry`. */
export const GAME_HANDLERS: Handlers<GameRegistryAbi> = {
  GameRegistered: ({ changes, text }) => changes.set("game", text("gameId"), { developer: text("developer") }),
  DeveloperChanged: ({ changes, text }) =>
    changes.update("game", text("gameId"), (game) => game && { ...game, developer: text("developer") }),
  GameRetired: ({ changes, text }) =>
    changes.update("game", text("gameId"), (game) => game && { ...game, isRetired: true }),
  GameReinstated: ({ changes, args, text }) =>
    changes.update("game", text("gameId"), (game) => game && { ...game, isRetired: args.retired }),
  MetadataSet: ({ changes, text, number }) => linkVersion(changes, number("gameId"), firstIdIn(text("uri"))),
};

/**
 * Decides whether a new game is a version of an earlier one. Only the URI that the game is registered with counts, and
 * only if both games have the same developer at that moment. Otherwise, anyone could take over a game's link, or change
 * its players' ratings with rigged rules.
 */
function linkVersion(changes: Changes, gameId: number, claimedId = gameId): void {
  // Updates of one kind run in order, so each of these sees the variables as the previous one left them.
  let claimed: Entities["game"] | undefined;
  let isLinked = false;
  changes.update("game", claimedId, (game) => {
    claimed = game;
    return claimed;
  });
  changes.update("game", gameId, (game) => {
    if (game === undefined || game.firstId !== undefined) return game;
    isLinked = claimed?.developer === game.developer && (claimed.versions?.length ?? Infinity) < MAX_VERSIONS;
    return isLinked ? { ...game, firstId: claimedId } : { ...game, firstId: gameId, versions: [gameId] };
  });
  changes.update("game", claimedId, (game) =>
    isLinked && game?.versions ? { ...game, versions: [...game.versions, gameId] } : game,
  );
}

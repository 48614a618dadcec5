import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import type { GameName } from "../../../../protocol/api/siteNetwork";
import { Practice } from "../practice";
import type { TableView } from "../table";
import { withGame, type KnownGame } from "./knownGames";
import { t } from "../../ui/language";

/** A free game against a program, which starts at once. */
export function PracticeBoard({ game }: { readonly game: GameName }) {
  return withGame(game, (known) => <PracticeOf known={known} />);
}

function PracticeOf<View, Choice>({ known }: { readonly known: KnownGame<View, Choice> }) {
  const view = useSignal<TableView<View> | undefined>(undefined);
  const practice = useRef<Practice<View, Choice> | undefined>(undefined);
  const hasFailed = useSignal(false);
  useEffect(() => {
    let isShown = true;
    void (async () => {
      const { rulesOf } = await import("../sampleRules");
      const game = new Practice(known.board, await rulesOf(known.name), known.program, (now) => {
        if (isShown) view.value = now;
      });
      practice.current = game;
      await game.begin();
    })().catch(() => (hasFailed.value = true));
    return () => void (isShown = false);
  }, [known]);

  const { game, phase } = view.value ?? {};
  if (hasFailed.value) return <p class="problem">{t("The practice board did not load. Load the page again.")}</p>;
  if (game === undefined || practice.current === undefined) return <div class="board-space" aria-busy="true" />;
  const { Board, board } = known;
  const result = board.result(game);
  const isYourTurn = board.choices(game, 0).length > 0;
  return (
    <div class="board-space">
      <Board
        game={game}
        seat={0}
        canChoose={isYourTurn}
        choose={(choice) => void practice.current?.choose(choice)}
        pending={undefined}
        secrets={practice.current.ownSecrets}
      />
      <p class="turn" role="status">
        {phase === "over" ? ending(result) : isYourTurn ? t("Practice: your move") : t("Practice: the program thinks")}
      </p>
      {phase === "over" && <button onClick={() => void practice.current?.begin()}>{t("Again")}</button>}
    </div>
  );
}

function ending(result: readonly number[] | undefined): string {
  const [you = 0, program = 0] = result ?? [];
  if (you === program) return t("A draw");
  return you > program ? t("You beat the program") : t("The program wins");
}

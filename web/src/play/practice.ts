import type { GameBoard, Secrets, SimplePlayer } from "../../../sdk/games/gameBoard";
import type { Rules } from "../../../sdk/rules/rules";
import type { TableView } from "./table";

const YOU = 0;
const PROGRAM = 1;
/** Delay before the program moves. */
const PROGRAM_MS = 600;

/** A free game against a program, run in the page by the deployed rules. */
export class Practice<View, Choice> {
  private state: Uint8Array = new Uint8Array();
  private readonly secrets = memorySecrets();
  private isMoving = false;

  constructor(
    private readonly board: GameBoard<View, Choice>,
    private readonly rules: Rules,
    private readonly program: SimplePlayer<View, Choice>,
    private readonly onView: (view: TableView<View>) => void,
  ) {}

  /** Begins a new game. */
  async begin(): Promise<void> {
    const state = await this.rules.start(new Uint8Array(), 2n);
    if (state === undefined) throw new Error("the rules refuse to start a game of two");
    this.state = state;
    await this.goOn();
  }

  async choose(choice: Choice): Promise<void> {
    if (this.isMoving) return;
    const view = this.board.read(this.state);
    if (!this.board.waitingFor(view).includes(YOU)) return;
    await this.play(YOU, await this.board.move(view, YOU, choice, this.secrets));
    await this.goOn();
  }

  /** Secrets of the player, such as dice. */
  get ownSecrets(): Secrets {
    return this.secrets;
  }

  /** Makes all moves that need no choice of the player. */
  private async goOn(): Promise<void> {
    this.isMoving = true;
    try {
      for (;;) {
        this.show();
        const view = this.board.read(this.state);
        if (this.board.result(view) !== undefined) return;
        const due = await this.followUps(view);
        if (due) continue;
        if (!this.board.waitingFor(view).includes(PROGRAM)) return;
        await new Promise((resolve) => setTimeout(resolve, PROGRAM_MS));
        const choice = await this.program(view, PROGRAM, { secrets: this.secrets, random: Math.random });
        await this.play(PROGRAM, await this.board.move(view, PROGRAM, choice, this.secrets));
      }
    } finally {
      this.isMoving = false;
      this.show();
    }
  }

  private async followUps(view: View): Promise<boolean> {
    for (const player of [YOU, PROGRAM]) {
      const move = await this.board.followUp(view, player, this.secrets);
      if (move === undefined) continue;
      await this.play(player, move);
      return true;
    }
    return false;
  }

  private async play(player: number, move: Uint8Array): Promise<void> {
    const next = await this.rules.play(this.state, BigInt(player), move);
    if (next === undefined) throw new Error(`the rules refuse a move of player ${player}`);
    this.state = next;
  }

  private show(): void {
    const game = this.board.read(this.state);
    this.onView({
      phase: this.board.result(game) === undefined ? "playing" : "over",
      game,
      seat: YOU,
      seats: 2,
      taken: 2,
      stake: 0n,
      isPaid: true,
      deadline: 0,
      isExtended: false,
      isElsewhere: false,
      isSending: false,
      silentSince: undefined,
      refusal: undefined,
      delay: undefined,
      forcing: undefined,
      differs: false,
      awaitsCertificate: false,
    });
  }
}

function memorySecrets(): Secrets {
  const kept = new Map<string, string>();
  return {
    keep: async (publicValue, secret) => void kept.set(publicValue, secret),
    find: async (publicValue) => kept.get(publicValue),
  };
}

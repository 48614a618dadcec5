import { expect } from "chai";
import { QUESTION, watchSocket } from "../../../sdk/transport/liveness";
import { OPEN } from "../../../sdk/transport/reconnectingSocket";

/** A watched socket with a clock that the test controls. */
class Scene {
  readonly sent: string[] = [];
  deaths = 0;
  private pending: (() => void) | undefined;
  private heard: () => void = () => undefined;
  readonly stop: () => void;

  constructor(readyState: number) {
    const socket = {
      readyState,
      send: (text: string) => void this.sent.push(text),
      addEventListener: (_type: "message", listener: () => void) => {
        this.heard = listener;
      },
    };
    const after = (work: () => void): (() => void) => {
      this.pending = work;
      return () => {
        this.pending = undefined;
      };
    };
    this.stop = watchSocket(
      socket,
      () => {
        this.deaths += 1;
      },
      after,
    );
  }

  text(): void {
    this.heard();
  }

  silence(): void {
    const work = this.pending;
    this.pending = undefined;
    work?.();
  }
}

describe("watchSocket", () => {
  it("pings an idle peer, and declares the connection dead if no message follows", () => {
    const scene = new Scene(OPEN);
    scene.silence();
    expect([scene.sent, scene.deaths]).to.deep.equal([[QUESTION], 0]);
    scene.silence();
    expect([scene.sent, scene.deaths]).to.deep.equal([[QUESTION], 1]);
  });

  it("treats any incoming message as proof that the connection is alive", () => {
    const scene = new Scene(OPEN);
    for (let times = 0; times < 3; times++) {
      scene.silence();
      scene.text();
    }
    expect([scene.sent, scene.deaths]).to.deep.equal([[QUESTION, QUESTION, QUESTION], 0]);
  });

  it("declares a connection dead if it does not open in time", () => {
    const scene = new Scene(0);
    scene.silence();
    expect([scene.sent, scene.deaths]).to.deep.equal([[], 1]);
  });

  it("sends no ping and reports no dead connection after it is stopped", () => {
    const scene = new Scene(OPEN);
    scene.stop();
    scene.text();
    scene.silence();
    expect([scene.sent, scene.deaths]).to.deep.equal([[], 0]);
  });
});

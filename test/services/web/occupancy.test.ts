import { expect } from "chai";
import { Occupancy } from "../../../services/web/lobby/occupancy";

describe("Occupancy: the lobby's connections", () => {
  it("reports whether a connection is still open when its player's game begins", () => {
    const occupancy = new Occupancy(10, { monotonic: () => 0 }, () => undefined);
    occupancy.opened(1);
    occupancy.opened(2);
    occupancy.closed(2);
    expect(occupancy.begun(1)).to.equal(true);
    expect(occupancy.begun(2)).to.equal(false);
  });
});

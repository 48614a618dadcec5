import { expect } from "chai";
import { PROXY } from "../../../services/proxy/declaration";
import { MACHINE_PORT_OFFSETS } from "../../../services/supervisor/config/machines";
import { SUPERVISOR } from "../../../services/supervisor/declaration";
import { SERVICE_LIST, SERVICES } from "../../../services/supervisor/services";

describe("The list of a site's services", () => {
  const declarations = SERVICE_LIST.map(({ declaration }) => declaration);

  it("has each service under its declared name", () => {
    expect(declarations.map(({ name }) => name)).to.deep.equal(Object.keys(SERVICES));
  });

  it("gives every server a default port of its own", () => {
    const declared = [...declarations, SUPERVISOR, PROXY].map(({ portOffset }) => portOffset);
    const offsets = [...declared, ...Object.values(MACHINE_PORT_OFFSETS)];
    expect(offsets).to.deep.equal([...new Set(offsets)]);
  });

  it("describes the data of exactly the services that declare a store", () => {
    for (const { declaration, loadStorage } of SERVICE_LIST) {
      expect(loadStorage !== undefined, declaration.name).to.equal(declaration.store !== undefined);
    }
  });
});

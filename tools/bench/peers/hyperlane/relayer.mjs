// Runs Hyperlane's relayer with its default settings. The benchmark copies this file next to Hyperlane's packages, and
// passes the path of a settings file.
import { readFileSync, writeFileSync } from "node:fs";
import { Socket } from "node:net";

// All of the relayer's URLs are local, so a connection to any other host is a fault of the benchmark.
const { connect } = Socket.prototype;
/** @param {any[]} args */
Socket.prototype.connect = function connectToLoopback(...args) {
  const [{ host }] = args.flat();
  if (host === "127.0.0.1") return Reflect.apply(connect, this, args);
  console.error(`Stopped, because the relayer tried to connect to ${host}.`);
  return process.exit(1);
};

// @ts-expect-error The benchmark installs this package in a folder of its own.
const { HyperlaneCore, HyperlaneRelayer, MultiProvider } = await import("@hyperlane-xyz/sdk");
const { Wallet } = await import("ethers");

const { chains, addresses, privateKey, readyFile } = JSON.parse(readFileSync(process.argv[2] ?? "", "utf8"));
const providers = new MultiProvider(chains);
providers.setSharedSigner(new Wallet(privateKey));
new HyperlaneRelayer({ core: HyperlaneCore.fromAddressesMap(addresses, providers) }).start();
writeFileSync(readyFile, "");

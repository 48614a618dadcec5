import { parentPort, type MessagePort } from "node:worker_threads";
import { ThreadLink } from "../../../runtime/threads/threadLink";
import { clientCalls } from "./clients";

// Entry point of a worker thread whose HTTP clients a test controls.

void new ThreadLink(parentPort as MessagePort, clientCalls());

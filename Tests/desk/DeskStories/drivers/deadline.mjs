// For each speed in the arguments, prints how an answer ends that takes 300 s of a made-up clock.

import { send } from '../../../../clients/javascript/desk/connection.js';

let nowMs = 0;
let everySecond = () => {};
performance.now = () => nowMs;
globalThis.setInterval = (work) => {
  everySecond = work;
};

for (const bytesPerSecond of process.argv.slice(2).map(Number)) {
  globalThis.fetch = async (_, { signal }) => {
    async function* body() {
      for (let second = 0; second < 300; second += 1) {
        nowMs += 1_000;
        everySecond();
        signal.throwIfAborted();
        yield new Uint8Array(bytesPerSecond);
      }
    }
    return { status: 200, body: body() };
  };
  const answer = send('POST', 'http://127.0.0.1/', null, {});
  console.log(await answer.then(() => 'answered', (error) => error.name));
}

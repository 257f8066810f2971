// The first SIGUSR2 starts a CPU profile and the second writes it to PROFILE_FILE, so the profile excludes startup.
const { Session } = require('node:inspector');
const { renameSync, writeFileSync } = require('node:fs');

const file = process.env.PROFILE_FILE;
const session = new Session();
let isOn = false;

process.on('SIGUSR2', () => {
  if (!isOn) {
    isOn = true;
    session.connect();
    session.post('Profiler.enable');
    session.post('Profiler.setSamplingInterval', { interval: 500 });
    session.post('Profiler.start');
    return;
  }
  session.post('Profiler.stop', (error, result) => {
    writeFileSync(`${file}.part`, JSON.stringify(error ? { error: error.message } : result.profile));
    // Rename, so that the reader never sees a partial file.
    renameSync(`${file}.part`, file);
  });
});

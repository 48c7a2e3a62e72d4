"""Chooses the slow stages of a CI run. The choice depends only on the files of the checkout."""

import hashlib
import subprocess
from dataclasses import astuple, dataclass
from pathlib import Path

TABLE = Path(".ci/stages.tsv")
HEADING = "stage\tCPU seconds\tnoted in round\twatched files then"
# Seconds of CPU for the oldest stages, and for all. The latter keeps CI on two cores within an hour.
BY_AGE = 6 * 60
IN_ALL = 2 * BY_AGE
COMMITS_PER_ROUND = 60


@dataclass
class Row:
    """A new stage is older than all others, and has a guessed cost until it is recorded."""

    seconds: int = 300
    round: int = 0
    digest: str = ""


@dataclass
class Rotation:
    round: int
    rows: dict

    @classmethod
    def read(cls, table=TABLE):
        line = ""
        try:
            line, _, *lines = table.read_text().splitlines()
            rotation = cls(int(line.removeprefix("round\t")), {})
            for line in lines:
                name, seconds, passed, digest = line.split("\t")
                rotation.rows[name] = Row(int(seconds), int(passed), digest)
        except (OSError, ValueError):
            raise SystemExit(f"cannot read {table} at '{line}': restore it from git") from None
        return rotation

    def write(self, names, table=TABLE):
        rows = ("\t".join(map(str, (name, *astuple(self.row(name))))) for name in sorted(names))
        table.write_text("\n".join([f"round\t{self.round}", HEADING, *rows, ""]))

    def row(self, name):
        return self.rows.get(name, Row())

    def changed(self, digests):
        return [name for name in digests if self.row(name).digest != digests[name]]

    def choice(self, digests):
        """The reason for each chosen stage. `digests` has every slow stage."""
        chosen, seconds, changed = {}, 0, self.changed(digests)
        is_by_age = True
        for name in sorted(digests, key=lambda name: (self.row(name).round, name)):
            cost = self.row(name).seconds
            fits = not chosen or seconds + cost <= IN_ALL
            # A stage that does not fit is the first of the next round.
            is_by_age = is_by_age and fits and seconds < BY_AGE
            if is_by_age:
                chosen[name] = "its turn"
            elif name in changed and fits:
                chosen[name] = "changed"
            else:
                continue
            seconds += cost
        return chosen

    def stamp(self, name, digest, seconds=None):
        self.rows[name] = Row(seconds or self.row(name).seconds, self.round, digest)

    def advance(self, passed, digests):
        """Begins the next round, in which the stages that have passed are the youngest."""
        self.round += 1
        for name in passed:
            self.stamp(name, digests[name])

    def seeds(self, count):
        """So many seeds, which no earlier round had."""
        return f"{self.round * count + 1}-{(self.round + 1) * count}"


def git(*arguments):
    return subprocess.check_output(["git", *arguments], text=True)


def commits_in_round():
    first = git("log", "-1", "--format=%H", "-G^round", "--", TABLE).strip() or "HEAD"
    return int(git("rev-list", "--count", f"{first}..HEAD"))


def files():
    """Those of the checkout, committed or not."""
    names = git("ls-files", "-z", "--cached", "--others", "--exclude-standard").split("\0")
    return [name for name in names if Path(name).is_file()]


def file_hashes():
    return {name: hashlib.sha256(Path(name).read_bytes()).hexdigest() for name in files()}


def digests(stages, hashes, ignored):
    """A digest of the files that each stage watches.

    A page counts only for a stage that names it. Any other file that no stage watches counts for
    all, unless it is `ignored`.
    """
    known = (*ignored, str(TABLE), *(path for stage in stages for path in stage.watches))

    def counts(file, stage):
        if file.endswith(".md"):
            return file in stage.watches
        return file.startswith(stage.watches) or not file.startswith(known)

    def digest(stage):
        lines = (f"{file} {hashes[file]}" for file in sorted(hashes) if counts(file, stage))
        return hashlib.sha256("\n".join(lines).encode()).hexdigest()[:12]

    return {stage.name: digest(stage) for stage in stages}

package main

import (
	"context"
	"encoding/xml"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
)

var releases = map[string]string{
	"0.5.0": "2d8d786d0b67b92036e015ade096ace7c7bc2889",
}

// A build is a program that can be a server.
type build struct {
	isEtcd     bool
	version    string
	executable string
	jars       string // the directory of a build for the JVM
}

// evidence is what a running server shows of itself.
type evidence struct {
	isEtcd      bool
	version     string
	executable  string
	commandLine string
}

// prove fails unless the server runs this build. The version alone proves too little: a working copy has that of the
// last release, a launcher can start another program, and PaxosKV can be installed under the name etcd.
func (b build) prove(e evidence) error {
	switch {
	case e.isEtcd != b.isEtcd:
		return fmt.Errorf("the server is %s instead of %s", product(e.isEtcd), product(b.isEtcd))
	case e.version == "" || e.version != b.version:
		return fmt.Errorf("the server has version %q instead of %q", e.version, b.version)
	case b.jars == "" && e.executable != b.executable:
		return fmt.Errorf("the server runs %s instead of %s", e.executable, b.executable)
	case b.jars != "" && !regexp.MustCompile("\x00@?"+regexp.QuoteMeta(b.jars)+"/").MatchString(e.commandLine):
		return fmt.Errorf("the server runs %s without the jars in %s", e.executable, b.jars)
	}
	return nil
}

func product(isEtcd bool) string {
	if isEtcd {
		return "etcd"
	}
	return "PaxosKV"
}

// checkName finds a mistake in the name of a build before that build is needed.
func checkName(name string) error {
	if name == "etcd" {
		return errorOf(exec.LookPath(name))
	}
	if _, err := os.Stat(name); err != nil && releases[name] == "" {
		return fmt.Errorf("cannot find %q: expected etcd, %s, a built checkout or a native executable", name, names(releases))
	}
	return nil
}

// findBuild builds a release if necessary.
func findBuild(ctx context.Context, name, repository string) (b build, err error) {
	path := name
	if name == "etcd" {
		path, err = exec.LookPath(name)
	} else if commit := releases[name]; commit != "" {
		path, err = buildRelease(ctx, commit, repository)
	}
	if err != nil {
		return b, err
	}
	if path, err = filepath.Abs(path); err != nil {
		return b, err
	}
	if path, err = filepath.EvalSymlinks(path); err != nil {
		return b, err
	}
	if file, err := os.Stat(path); err == nil && !file.IsDir() {
		return describeExecutable(ctx, path, name == "etcd")
	}
	if b, err = describeCheckout(path); releases[name] != "" {
		b.version = name
	}
	return b, err
}

func describeExecutable(ctx context.Context, path string, isEtcd bool) (build, error) {
	output, err := exec.CommandContext(ctx, path, "--version").Output()
	if err != nil {
		return build{}, fmt.Errorf("%s --version: %w", path, err)
	}
	return build{isEtcd: isEtcd, executable: path, version: string(regexp.MustCompile(`\d+\.\d+\.\d+[\w.-]*`).Find(output))}, nil
}

func describeCheckout(root string) (build, error) {
	var project struct {
		Version string `xml:"version"`
	}
	pom, err := os.ReadFile(root + "/pom.xml")
	if err == nil {
		err = xml.Unmarshal(pom, &project)
	}
	return build{version: project.Version, executable: root + "/deploy/local/paxoskv", jars: root + "/kvstore-node/target/quarkus-app"}, err
}

// buildRelease shares its builds with the upgrade tests (PreviousBuild.java).
func buildRelease(ctx context.Context, commit, repository string) (string, error) {
	home, err := os.UserHomeDir()
	if err != nil {
		return "", err
	}
	builds := filepath.Join(home, ".m2/repository/dev/paxoskv/previous-build")
	finished := filepath.Join(builds, commit)
	if _, err := os.Stat(finished); err == nil {
		return finished, nil
	}
	fmt.Printf("  building the release %.8s from the git history\n", commit)
	unfinished := filepath.Join(builds, fmt.Sprint("unfinished", os.Getpid()))
	if err := os.MkdirAll(unfinished, 0o755); err != nil {
		return "", err
	}
	defer os.RemoveAll(unfinished)
	for _, step := range [][]string{
		{"git", "-C", repository, "archive", "--output=" + unfinished + "/source.tar", commit},
		{"tar", "-xf", "source.tar"},
		{"rm", "source.tar"},
		{"./mvnw", "-B", "-ntp", "-Dquick", "-Dmaven.test.skip=true", "package", "-pl", "kvstore-node"},
	} {
		if err := execute(ctx, unfinished, step...); err != nil {
			return "", err
		}
	}
	return finished, os.Rename(unfinished, finished)
}

func execute(ctx context.Context, directory string, words ...string) error {
	ctx, cancel := context.WithTimeout(ctx, buildLimit)
	defer cancel()
	command := exec.CommandContext(ctx, words[0], words[1:]...)
	command.Dir = directory
	if output, err := command.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w\n%s", strings.Join(words, " "), err, output)
	}
	return nil
}

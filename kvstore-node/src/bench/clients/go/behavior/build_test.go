package main

import "testing"

func TestAServerProvesItsBuild(t *testing.T) {
	checkout := build{version: "0.3.0", executable: "/old/launcher", jars: "/old/app"}
	native := build{version: "0.3.0", executable: "/bin/paxoskv"}
	etcd := build{isEtcd: true, version: "3.7.4", executable: "/bin/etcd"}
	java := func(version, argument string) evidence {
		return evidence{version: version, executable: "/bin/java", commandLine: "java\x00" + argument + "\x00node\x00"}
	}
	for name, row := range map[string]struct {
		build
		shown evidence
		want  bool
	}{
		"a checkout":                     {checkout, java("0.3.0", "/old/app/quarkus-run.jar"), true},
		"a checkout with an AOT cache":   {checkout, java("0.3.0", "@/old/app/aot/node.options"), true},
		"a stale build":                  {checkout, java("0.2.0", "/old/app/quarkus-run.jar"), false},
		"another checkout":               {checkout, java("0.3.0", "/very/old/app/quarkus-run.jar"), false},
		"a launcher that was redirected": {checkout, evidence{version: "0.3.0", executable: "/bin/paxoskv"}, false},
		"a native executable":            {native, evidence{version: "0.3.0", executable: "/bin/paxoskv"}, true},
		"a script instead of it":         {native, java("0.3.0", "/old/app/quarkus-run.jar"), false},
		"no version on either side":      {build{executable: "/bin/a"}, evidence{executable: "/bin/a"}, false},
		"etcd":                           {etcd, evidence{isEtcd: true, version: "3.7.4", executable: "/bin/etcd"}, true},
		"PaxosKV under etcd's name":      {etcd, evidence{version: "3.7.4", executable: "/bin/etcd"}, false},
	} {
		if err := row.prove(row.shown); (err == nil) != row.want {
			t.Errorf("%s: got %v", name, err)
		}
	}
}

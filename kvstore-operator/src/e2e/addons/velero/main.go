// Runs the commands of Velero that file system backups need. Under the name "s3", it is the object store of Velero's
// plugin for AWS, whose files `install` adds to this package. The full programs also need the libraries of EC2 and kcp.
package main

import (
	"os"
	"path/filepath"

	"github.com/sirupsen/logrus"
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"github.com/vmware-tanzu/velero/pkg/client"
	"github.com/vmware-tanzu/velero/pkg/cmd"
	"github.com/vmware-tanzu/velero/pkg/cmd/cli/backup"
	"github.com/vmware-tanzu/velero/pkg/cmd/cli/install"
	"github.com/vmware-tanzu/velero/pkg/cmd/cli/nodeagent"
	"github.com/vmware-tanzu/velero/pkg/cmd/cli/podvolume"
	"github.com/vmware-tanzu/velero/pkg/cmd/cli/restore"
	"github.com/vmware-tanzu/velero/pkg/cmd/server"
	"github.com/vmware-tanzu/velero/pkg/cmd/server/plugin"
	"github.com/vmware-tanzu/velero/pkg/plugin/framework"
)

const regionKey = "region" // the plugin declares it beside its code for EC2

func main() {
	if filepath.Base(os.Args[0]) == "s3" {
		store := func(log logrus.FieldLogger) (any, error) { return newObjectStore(log), nil }
		framework.NewServer().BindFlags(pflag.CommandLine).RegisterObjectStore("velero.io/aws", store).Serve()
		return
	}
	if len(os.Args) == 1 { // as the init container that provides the plugin
		cmd.CheckError(os.Symlink(os.Args[0], "/target/s3"))
		return
	}
	root, factory := &cobra.Command{Use: "velero"}, client.NewFactory("velero", client.VeleroConfig{})
	factory.BindFlags(root.PersistentFlags())
	root.PersistentFlags().String("features", "", "ignored; Velero passes it to its own processes")
	for _, command := range []func(client.Factory) *cobra.Command{
		install.NewCommand, backup.NewCommand, restore.NewCommand,
		server.NewCommand, plugin.NewCommand, nodeagent.NewCommand, podvolume.NewCommand,
	} {
		root.AddCommand(command(factory))
	}
	cmd.CheckError(root.Execute())
}
